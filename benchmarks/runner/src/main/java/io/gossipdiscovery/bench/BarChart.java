package io.gossipdiscovery.bench;

import java.awt.Color;
import java.awt.Dimension;
import java.awt.Font;
import java.awt.geom.Rectangle2D;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.apache.batik.svggen.SVGGraphics2D;
import org.jfree.chart.ChartFactory;
import org.jfree.chart.JFreeChart;
import org.jfree.chart.axis.CategoryAxis;
import org.jfree.chart.labels.ItemLabelAnchor;
import org.jfree.chart.labels.ItemLabelPosition;
import org.jfree.chart.labels.StandardCategoryItemLabelGenerator;
import org.jfree.chart.plot.CategoryPlot;
import org.jfree.chart.plot.PlotOrientation;
import org.jfree.chart.renderer.category.BarRenderer;
import org.jfree.chart.renderer.category.StandardBarPainter;
import org.jfree.chart.title.TextTitle;
import org.jfree.chart.ui.HorizontalAlignment;
import org.jfree.chart.ui.TextAnchor;
import org.jfree.data.category.CategoryDataset;
import org.jfree.data.general.DatasetUtils;

/** Draws percentages as horizontal bars, in a light and a dark file. */
public record BarChart(String title, int panelWidth, List<Panel> panels) {
    private static final int TITLE_AND_LEGEND_HEIGHT = 80;
    private static final int BAR_HEIGHT = 19;
    private static final Font FONT = new Font(Font.SANS_SERIF, Font.PLAIN, 13);

    /** Leaves space for the number beside the longest bar. */
    private static final double MARGIN = 1.25;

    private static final Color NOTHING = new Color(0, 0, 0, 0);

    /**
     * One of several charts side by side. It has a row for each contestant, and a column for each
     * fault.
     */
    public record Panel(String subtitle, CategoryDataset percentages) {}

    /** Colours of GitHub's pages: the text, and the bars. Ours is the last. */
    private enum Theme {
        LIGHT(0x1f2328, 0xafb8c1, 0x57606a, 0xd4a72c, 0xd8b9ff, 0x8250df, 0x0969da),
        DARK(0xf0f6fc, 0x656c76, 0xb7bdc8, 0xbb8009, 0x6e40c9, 0xd2a8ff, 0x4493f8);

        private final Color text;
        private final List<Color> bars;

        Theme(int text, int... bars) {
            this.text = new Color(text);
            this.bars = Arrays.stream(bars).mapToObj(Color::new).toList();
        }
    }

    /** Writes {@code NAME-light.svg} and {@code NAME-dark.svg}. */
    public void write(Path directory, String name) throws IOException, ParserConfigurationException {
        CategoryDataset first = panels.get(0).percentages;
        int height = TITLE_AND_LEGEND_HEIGHT + BAR_HEIGHT * first.getRowCount() * first.getColumnCount();
        for (Theme theme : Theme.values()) {
            SVGGraphics2D svg = new SVGGraphics2D(DocumentBuilderFactory.newInstance()
                    .newDocumentBuilder()
                    .getDOMImplementation()
                    .createDocument(SVGGraphics2D.SVG_NAMESPACE_URI, "svg", null));
            int left = 0;
            for (Panel panel : panels) {
                chart(panel, theme).draw(svg, new Rectangle2D.Double(left, 0, panelWidth, height));
                left += panelWidth;
            }
            svg.setSVGCanvasSize(new Dimension(left, height));
            String file = name + "-" + theme.name().toLowerCase(Locale.ROOT) + ".svg";
            svg.stream(directory.resolve(file).toString(), true);
        }
    }

    private JFreeChart chart(Panel panel, Theme theme) {
        double longest = panels.stream()
                .mapToDouble(
                        it -> DatasetUtils.findMaximumRangeValue(it.percentages).doubleValue())
                .reduce(1, Math::max);
        JFreeChart chart = ChartFactory.createBarChart(
                null, null, null, panel.percentages, PlotOrientation.HORIZONTAL, true, false, false);
        chart.setTitle(title(title, Font.BOLD, theme));
        chart.addSubtitle(title(panel.subtitle, Font.PLAIN, theme));
        chart.setBackgroundPaint(NOTHING);
        chart.getLegend().setBackgroundPaint(NOTHING);
        chart.getLegend().setItemFont(FONT);
        chart.getLegend().setItemPaint(theme.text);

        CategoryPlot plot = chart.getCategoryPlot();
        plot.setBackgroundPaint(NOTHING);
        plot.setOutlineVisible(false);
        plot.setRangeGridlinesVisible(false);
        plot.getRangeAxis().setVisible(false);
        plot.getRangeAxis().setRange(0, MARGIN * longest);
        CategoryAxis names = plot.getDomainAxis();
        names.setAxisLineVisible(false);
        names.setTickMarksVisible(false);
        names.setTickLabelFont(FONT);
        names.setTickLabelPaint(theme.text);
        names.setMaximumCategoryLabelWidthRatio(0.6f);
        names.setLowerMargin(0.01);
        names.setUpperMargin(0.01);
        plot.setRenderer(bars(theme, panel.percentages.getRowCount()));
        return chart;
    }

    private static TextTitle title(String text, int style, Theme theme) {
        TextTitle title = new TextTitle(text, FONT.deriveFont(style));
        title.setPaint(theme.text);
        title.setHorizontalAlignment(HorizontalAlignment.LEFT);
        return title;
    }

    private static BarRenderer bars(Theme theme, int count) {
        BarRenderer bars = new BarRenderer();
        for (int i = 0; i < count; i++) {
            bars.setSeriesPaint(i, theme.bars.get(i == count - 1 ? theme.bars.size() - 1 : i));
        }
        bars.setBarPainter(new StandardBarPainter());
        bars.setShadowVisible(false);
        bars.setItemMargin(0.05);
        bars.setMinimumBarLength(1);
        bars.setDefaultItemLabelsVisible(true);
        bars.setDefaultPositiveItemLabelPosition(
                new ItemLabelPosition(ItemLabelAnchor.OUTSIDE3, TextAnchor.CENTER_LEFT));
        bars.setDefaultItemLabelFont(FONT.deriveFont(12f));
        bars.setDefaultItemLabelPaint(theme.text);
        bars.setDefaultItemLabelGenerator(new StandardCategoryItemLabelGenerator() {
            @Override
            public String generateLabel(CategoryDataset data, int series, int column) {
                return new BigDecimal(data.getValue(series, column).doubleValue(), new MathContext(2))
                                .stripTrailingZeros()
                                .toPlainString()
                        + " %";
            }
        });
        return bars;
    }
}
