package io.gossipdiscovery.bench.libraries.report;

import io.gossipdiscovery.bench.libraries.node.Library;
import io.gossipdiscovery.bench.libraries.report.Report.Row;
import java.awt.Color;
import java.awt.Dimension;
import java.awt.Font;
import java.awt.Paint;
import java.awt.geom.Rectangle2D;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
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
import org.jfree.data.category.DefaultCategoryDataset;

/** Draws bar charts as SVG, once for light pages and once for dark ones. */
public final class Charts {
    private static final int WIDTH = 440;
    private static final int TITLE_HEIGHT = 36;
    private static final int BAR_HEIGHT = 22;
    private static final Font FONT = new Font(Font.SANS_SERIF, Font.PLAIN, 13);

    /** Leaves space for the number beside the longest bar. */
    private static final double MARGIN = 0.15;

    private static final Color NOTHING = new Color(0, 0, 0, 0);

    private final Report report;

    public Charts(Report report) {
        this.report = report;
    }

    /** Colours of GitHub's pages. */
    private enum Theme {
        LIGHT(0x1f2328, 0x0969da, 0xafb8c1),
        DARK(0xf0f6fc, 0x4493f8, 0x656c76);

        private final Color text;
        private final Color ours;
        private final Color others;

        Theme(int text, int ours, int others) {
            this.text = new Color(text);
            this.ours = new Color(ours);
            this.others = new Color(others);
        }
    }

    /** Writes {@code name-light.svg} and {@code name-dark.svg}, with a chart for each row. */
    public void write(Path directory, String name, int columns, List<Row> rows)
            throws IOException, ParserConfigurationException {
        for (Theme theme : Theme.values()) {
            SVGGraphics2D svg = new SVGGraphics2D(DocumentBuilderFactory.newInstance()
                    .newDocumentBuilder()
                    .getDOMImplementation()
                    .createDocument(SVGGraphics2D.SVG_NAMESPACE_URI, "svg", null));
            int height = TITLE_HEIGHT + BAR_HEIGHT * Library.values().length;
            for (int i = 0; i < rows.size(); i++) {
                Rectangle2D area = new Rectangle2D.Double(i % columns * WIDTH, i / columns * height, WIDTH, height);
                chart(rows.get(i), theme).draw(svg, area);
            }
            int lines = (rows.size() + columns - 1) / columns;
            svg.setSVGCanvasSize(new Dimension(columns * WIDTH, lines * height));
            String file = name + "-" + theme.name().toLowerCase() + ".svg";
            svg.stream(directory.resolve(file).toString(), true);
        }
    }

    private JFreeChart chart(Row row, Theme theme) {
        DefaultCategoryDataset data = new DefaultCategoryDataset();
        Map<Library, Cell> cells = report.cells(row);
        cells.entrySet().stream()
                .sorted(Comparator.comparing(cell -> cell.getValue().median()))
                .forEach(cell -> data.addValue(cell.getValue().bar(), "", cell.getKey()));
        JFreeChart chart =
                ChartFactory.createBarChart(null, null, null, data, PlotOrientation.HORIZONTAL, false, false, false);
        TextTitle title = new TextTitle(row.title(), FONT.deriveFont(Font.BOLD));
        title.setPaint(theme.text);
        title.setHorizontalAlignment(HorizontalAlignment.LEFT);
        chart.setTitle(title);
        chart.setBackgroundPaint(NOTHING);

        CategoryPlot plot = chart.getCategoryPlot();
        plot.setBackgroundPaint(NOTHING);
        plot.setOutlineVisible(false);
        plot.setRangeGridlinesVisible(false);
        plot.getRangeAxis().setVisible(false);
        plot.getRangeAxis().setUpperMargin(MARGIN);
        CategoryAxis names = plot.getDomainAxis();
        names.setAxisLineVisible(false);
        names.setTickMarksVisible(false);
        names.setTickLabelFont(FONT);
        names.setTickLabelPaint(theme.text);
        names.setMaximumCategoryLabelWidthRatio(0.5f);
        plot.setRenderer(bars(theme, cells));
        return chart;
    }

    private static BarRenderer bars(Theme theme, Map<Library, Cell> cells) {
        BarRenderer bars = new BarRenderer() {
            @Override
            public Paint getItemPaint(int series, int column) {
                boolean ours = getPlot().getDataset().getColumnKey(column) == Library.GOSSIP_DISCOVERY;
                return ours ? theme.ours : theme.others;
            }
        };
        bars.setBarPainter(new StandardBarPainter());
        bars.setShadowVisible(false);
        bars.setDefaultItemLabelsVisible(true);
        bars.setDefaultPositiveItemLabelPosition(
                new ItemLabelPosition(ItemLabelAnchor.OUTSIDE3, TextAnchor.CENTER_LEFT));
        bars.setDefaultItemLabelFont(FONT);
        bars.setDefaultItemLabelPaint(theme.text);
        bars.setDefaultItemLabelGenerator(new StandardCategoryItemLabelGenerator() {
            @Override
            public String generateLabel(CategoryDataset data, int series, int column) {
                return String.valueOf(cells.get(data.getColumnKey(column)));
            }
        });
        return bars;
    }
}
